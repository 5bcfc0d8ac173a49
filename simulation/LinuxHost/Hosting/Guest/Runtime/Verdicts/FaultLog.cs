using System.Globalization;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Remembers the faults of a run that can make an operation fail or time out.</summary>
internal sealed class FaultLog
{
    private const int EntriesMax = 1 << 14;
    private const int ListedMax = 3;

    private readonly Queue<(Machine Machine, string Kind, TimeSpan At)> _entries = [];

    public static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.000} s");

    /// <summary>Lists the faults of a machine from the last one before a time, and its latest fault. Returns null if it had none.</summary>
    public string? Describe(Machine machine, TimeSpan around)
    {
        var faults = _entries.Where(entry => entry.Machine == machine).ToList();
        int first = Math.Max(0, faults.FindLastIndex(entry => entry.At <= around));
        List<string> texts = [.. faults.Skip(first).Select(static entry => $"{entry.Kind} at {Seconds(entry.At)}")];
        if (texts.Count > ListedMax + 1)
        {
            texts = [.. texts[..ListedMax], $"{texts.Count - ListedMax - 1} more", texts[^1]];
        }

        return texts.Count == 0 ? null : $"faults of {machine.Name}: {string.Join(", ", texts)}";
    }

    public void Add(FaultMark fault)
    {
        _entries.Enqueue((fault.Machine, fault.Kind, fault.At));
        if (_entries.Count > EntriesMax)
        {
            _entries.Dequeue();
        }
    }
}
