using System.Globalization;
using SimGraph.Transfer.Importing;

namespace SimGraph.Server;

/// <summary>Tells on standard error how far an import is, no more often than a person can read.</summary>
internal sealed class ImportReport(TimeProvider clock) : IProgress<ImportProgress>
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private long _toldAt = clock.GetTimestamp();

    public void Report(ImportProgress value)
    {
        if (clock.GetElapsedTime(_toldAt) < Pause)
        {
            return;
        }

        _toldAt = clock.GetTimestamp();
        Console.Error.WriteLine(value.IsChecking
            ? string.Create(CultureInfo.InvariantCulture, $"checked {value.Nodes:N0} nodes and {value.Edges:N0} edges")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"imported {value.Nodes:N0} of {value.AllNodes:N0} nodes and {value.Edges:N0} of {value.AllEdges:N0} edges"));
    }
}
