namespace SimGraph.Simulation.Messaging;

/// <summary>
/// Counts what is in a queue with a high-water mark, as its writer knows it: in steps, it hears of what was taken only now and then.
/// </summary>
internal sealed class MessageCredit(int mark, bool inSteps)
{
    // Beyond it ZeroMQ's steps are as long as the mark is higher than this.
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
