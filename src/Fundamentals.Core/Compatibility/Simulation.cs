namespace Fundamentals.Simulator;

public sealed partial class Simulation
{
    /// <summary>Adds a client that starts later and ends with a result. This is the former name of AddUser.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Client AddClient(string name, TimeSpan after, Func<Client, Task<string>> script) =>
        ReturningRefusals(AddUser(name, after, script));

    /// <summary>Adds such a client next to a node. This is the former name of AddUser.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Client AddClient(string name, string at, TimeSpan after, Func<Client, Task<string>> script) =>
        ReturningRefusals(AddUser(name, at, after, script));

    private static Client ReturningRefusals(Client client)
    {
        client.ReturnsRefusals = true;
        return client;
    }
}
