namespace SimGraph.Http.Monitoring;

/// <summary>
/// Distinguishes a leak from load using only samples. Bursts do not move the minimum of a window, and a step in load moves it once. A leak
/// pushes it to new highs repeatedly, though not in every window, because load varies too.
/// </summary>
internal sealed class TaskGrowthDetector(TaskGrowthOptions options)
{
    private int _samples;
    private int _minimum = int.MaxValue;
    private int _peak;
    private int _highs;
    private int _windowsSinceHigh;

    /// <summary>The number of tasks before the current growth began.</summary>
    public int Baseline { get; private set; } = int.MaxValue;

    public bool IsGrowing => _highs >= options.Windows && _peak - Baseline >= options.GrowthMin;

    public void Add(int liveTasks)
    {
        _minimum = Math.Min(_minimum, liveTasks);
        if (++_samples == options.SamplesPerWindow)
        {
            EndWindow(_minimum);
            _samples = 0;
            _minimum = int.MaxValue;
        }
    }

    private void EndWindow(int minimum)
    {
        _windowsSinceHigh = minimum > _peak ? 0 : _windowsSinceHigh + 1;
        if (minimum <= Baseline || _windowsSinceHigh == options.Windows)
        {
            Baseline = _peak = minimum;
            _highs = _windowsSinceHigh = 0;
        }
        else if (minimum > _peak)
        {
            _peak = minimum;
            _highs++;
        }
    }
}
