namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Owns the warm processes between their runs. Each serves only requests that need the settings with which it started.</summary>
internal sealed class IdleProcesses
{
    private static readonly int CountMax = Environment.ProcessorCount + 2;

    private readonly Lock _gate = new();
    private readonly List<(RunProcess Process, string Settings)> _processes = [];

    /// <summary>Returns the most recently used process with these settings, or null.</summary>
    public RunProcess? Take(string settings)
    {
        lock (_gate)
        {
            int index = _processes.FindLastIndex(idle => idle.Settings == settings);
            return index < 0 ? null : RemoveAt(index);
        }
    }

    public void Return(RunProcess process, string settings)
    {
        RunProcess? surplus = process;
        if (process.AcceptsMore)
        {
            lock (_gate)
            {
                _processes.Add((process, settings));
                surplus = _processes.Count > CountMax ? RemoveAt(0) : null;
            }
        }

        surplus?.Dispose();
    }

    public void EndAll()
    {
        lock (_gate)
        {
            _processes.ForEach(static idle => idle.Process.Dispose());
            _processes.Clear();
        }
    }

    private RunProcess RemoveAt(int index)
    {
        RunProcess process = _processes[index].Process;
        _processes.RemoveAt(index);
        return process;
    }
}
