using Fundamentals.FailureDetection;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.FailureDetection;

/// <summary>The numbers are those of Akka.NET's AccrualFailureDetectorSpec, which approximates the normal distribution as this does.</summary>
public sealed class PhiAccrualDetectorTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(500, 0.1)]
    [InlineData(1000, 0.3)]
    [InlineData(1200, 1.6)]
    [InlineData(1400, 4.7)]
    [InlineData(1600, 10.8)]
    [InlineData(1700, 15.3)]
    public void Phi_OfASilence_IsAkkas(double silence, double expected) =>
        Assert.Equal(expected, PhiAccrualDetector.Phi(silence, mean: 1000, deviation: 100), 0.1);

    [Theory]
    [InlineData(0, 0, 10, 0.5)]
    [InlineData(6, 0, 10, 0.7257)]
    [InlineData(15, 0, 10, 0.9332)]
    [InlineData(20, 0, 10, 0.97725)]
    [InlineData(25, 0, 10, 0.99379)]
    [InlineData(35, 0, 10, 0.99977)]
    [InlineData(40, 0, 10, 0.99997)]
    [InlineData(22, 20, 3, 0.7475)]
    public void Phi_AsAChance_IsThatOfTheNormalDistribution(double silence, double mean, double deviation, double expected) =>
        Assert.Equal(expected, 1 - Math.Pow(10, -PhiAccrualDetector.Phi(silence, mean, deviation)), 0.001);

    [Fact]
    public void Phi_AfterSevenSecondsOfSilence_IsAboveThree()
    {
        var detector = Hearing(0, 1000, 1100, 1200);

        Assert.InRange(detector.Phi(1.2.Seconds), 0, 3);
        Assert.InRange(detector.Phi(8.2.Seconds), 3, double.PositiveInfinity);
    }

    [Fact]
    public void Phi_BeforeTheFirstHeartbeat_IsZero() => Assert.Equal(0, new PhiAccrualDetector(1.Seconds).Phi(1.Hours));

    [Theory]
    [InlineData(0.1)]
    [InlineData(1)]
    [InlineData(8)]
    [InlineData(30)]
    public void TimeoutAt_Threshold_IsWhenPhiReachesIt(double threshold)
    {
        var detector = Hearing(0, 1000, 2100, 3000, 4050);

        Assert.Equal(threshold, detector.Phi(4050.Milliseconds + detector.TimeoutAt(threshold)), 0.001);
    }

    [Fact]
    public void TimeoutAt_WhenTheNetworkHasCalmedDown_IsShortAgain()
    {
        var detector = new PhiAccrualDetector(1.Seconds, memory: 10);
        double[] busy = [0, 1, 3, 4, 7, 8], calm = [.. Enumerable.Range(9, 10)];
        foreach (var beat in busy)
            detector.Heartbeat(beat.Seconds);
        var before = detector.TimeoutAt(3);
        foreach (var beat in calm)
            detector.Heartbeat(beat.Seconds);

        Assert.InRange(before, 3.Seconds, 5.Seconds);
        Assert.InRange(detector.TimeoutAt(3), 1.Seconds, 1.05.Seconds);
    }

    [Fact]
    public void BadInput_IsRefused()
    {
        var detector = Hearing(1000);

        Assert.Throws<ArgumentOutOfRangeException>(() => new PhiAccrualDetector(TimeSpan.Zero));
        Assert.Throws<ArgumentOutOfRangeException>(() => new PhiAccrualDetector(1.Seconds, memory: 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new PhiAccrualDetector(1.Seconds, minDeviation: TimeSpan.Zero));
        Assert.Throws<ArgumentOutOfRangeException>(() => detector.TimeoutAt(0));
        Assert.Throws<ArgumentOutOfRangeException>(() => detector.TimeoutAt(double.NaN));
        Assert.Throws<ArgumentOutOfRangeException>(() => detector.Heartbeat(0.5.Seconds));
    }

    private static PhiAccrualDetector Hearing(params double[] milliseconds)
    {
        var detector = new PhiAccrualDetector(1.Seconds);
        foreach (var beat in milliseconds)
            detector.Heartbeat(beat.Milliseconds);
        return detector;
    }
}
