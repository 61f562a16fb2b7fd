using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class ProtocolTests
{
    [Theory]
    [InlineData("the constructor")]
    [InlineData("every start")]
    [InlineData("the first start")]
    public void Every_TwoTasksAfterRestarts_KeepTheirRates(string registeredIn)
    {
        var sim = new Simulation(seed: 1);
        var node = new Beater(registeredIn);
        sim.AddNode("a", node);

        for (var life = 0; life < 3; life++)
        {
            node.Beats.Clear();
            sim.RunFor(1.Seconds);
            Assert.Equal([("b", 10), ("c", 10)], node.Beats.CountBy(peer => peer).Select(count => (count.Key, count.Value)));
            sim.Faults.Restart("a");
        }
    }

    private sealed class Beater : Protocol
    {
        private readonly string _registeredIn;
        private int _starts;

        public Beater(string registeredIn)
            : base(Peers.None)
        {
            _registeredIn = registeredIn;
            if (registeredIn == "the constructor")
                Register();
        }

        public List<string> Beats { get; } = [];

        protected override void Start()
        {
            if (_registeredIn == "every start" || (_registeredIn == "the first start" && ++_starts == 1))
                Register();
        }

        protected override void Receive(Message message)
        {
        }

        private void Register()
        {
            foreach (var peer in (string[])["b", "c"])
                Every(100.Milliseconds, "heartbeat", () => true, () => Beats.Add(peer));
        }
    }
}
