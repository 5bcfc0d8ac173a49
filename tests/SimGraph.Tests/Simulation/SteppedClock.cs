namespace SimGraph.Tests.Simulation;

/// <summary>Timestamps that advance only when a test says so. Any thread may use it.</summary>
internal sealed class SteppedClock : TimeProvider
{
    private long _seconds;

    public override long TimestampFrequency => 1;

    public override long GetTimestamp() => Interlocked.Read(ref _seconds);

    public void Advance(int seconds) => Interlocked.Add(ref _seconds, seconds);
}
