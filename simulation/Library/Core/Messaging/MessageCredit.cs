namespace SimGraph.Simulation.Messaging;

/// <summary>
/// Tracks the fill level of a queue with a high-water mark, as its writer sees it. In stepped mode the writer learns of removed items only
/// in batches.
/// </summary>
internal sealed class MessageCredit(int mark, bool inSteps)
{
    // Above this mark, ZeroMQ's step is the mark minus half of this constant, instead of half the mark.
    private const int StepMarkMax = 2048;

    private readonly int _step = !inSteps ? 1 : mark > StepMarkMax ? mark - (StepMarkMax / 2) : (mark + 1) / 2;
    private int _used;
    private int _taken;

    public bool HasRoom => _used < mark;

    public void Add() => _used++;

    public void Take()
    {
        if (++_taken == _step)
        {
            _used -= _taken;
            _taken = 0;
        }
    }

    public void Clear() => _used = _taken = 0;
}
