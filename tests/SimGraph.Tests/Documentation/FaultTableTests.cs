using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Documentation;

public sealed class FaultTableTests
{
    [Fact]
    public void The_table_has_each_kind_once_with_its_name_in_Compose_files()
    {
        IEnumerable<string> kinds = Enum.GetValues<MachineFaultKind>()
            .Select(static kind => $"{kind}: {(FaultKinds.IsSupported(kind) ? FaultKinds.NameOf(kind) : "")}");
        IEnumerable<string> rows = File.ReadLines(RepositoryFiles.Find("docs", "reference", "fault-model.md"))
            .SkipWhile(static line => !line.StartsWith("| library | Compose |", StringComparison.Ordinal))
            .Skip(2)
            .TakeWhile(static line => line.StartsWith('|'))
            .Select(static line => line.Split('|'))
            .Select(static cells => $"{cells[1].Trim(' ', '`', '†')}: {cells[2].Trim(' ', '`')}");

        Assert.Equal(kinds.Order(StringComparer.Ordinal), rows.Order(StringComparer.Ordinal));
    }
}
