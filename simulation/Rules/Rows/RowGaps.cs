using SimGraph.Rules.Coverage;

namespace SimGraph.Rules.Rows;

/// <summary>What a run could not compare or restore, without repetitions.</summary>
internal sealed class RowGaps
{
    public const string CheckInTest = "Check its content in the test.";

    private readonly List<CoverageGap> _gaps = [];

    public IReadOnlyList<CoverageGap> All => _gaps;

    public void Add(GapKind kind, string reason, string remedy)
    {
        if (!_gaps.Exists(known => known.Reason == reason))
        {
            _gaps.Add(new CoverageGap(kind, reason, remedy));
        }
    }

    public void AddTable(string name, string cause, string remedy = CheckInTest) =>
        Add(GapKind.NotCompared, $"The table {name} is not compared, because {cause}.", remedy);
}
