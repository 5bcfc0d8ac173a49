using System.Globalization;
using SimGraph.Transfer.Importing;

namespace SimGraph.Server;

/// <summary>Reports the progress of an import on standard error, throttled to a readable rate.</summary>
internal sealed class ImportReport(TimeProvider clock) : IProgress<ImportProgress>
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private long _reportedAt = clock.GetTimestamp();

    public void Report(ImportProgress value)
    {
        if (clock.GetElapsedTime(_reportedAt) < Pause)
        {
            return;
        }

        _reportedAt = clock.GetTimestamp();
        Console.Error.WriteLine(value.IsChecking
            ? string.Create(CultureInfo.InvariantCulture, $"checked {value.Nodes:N0} nodes and {value.Edges:N0} edges")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"imported {value.Nodes:N0} of {value.AllNodes:N0} nodes and {value.Edges:N0} of {value.AllEdges:N0} edges"));
    }
}
