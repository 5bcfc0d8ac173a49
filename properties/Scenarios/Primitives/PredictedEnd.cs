namespace SimGraph.Properties.Primitives;

/// <summary>The model's prediction for a call: how and when it ends, once that is decided.</summary>
internal sealed class PredictedEnd
{
    public CallEnd? End { get; private set; }

    public TimeSpan At { get; private set; }

    public bool IsOpen => End is null;

    public void Decide(CallEnd end, TimeSpan now)
    {
        End = end;
        At = now;
    }
}
