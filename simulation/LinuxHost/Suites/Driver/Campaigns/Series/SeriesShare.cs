namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>The series of one kind, which get a fixed share of the time however many series the other kinds have.</summary>
internal sealed class SeriesShare(double share, IEnumerable<RunSeries> all)
{
    private readonly List<RunSeries> _open = [.. all];

    public TimeSpan Elapsed { get; set; }

    /// <summary>The kind with the lowest value runs next.</summary>
    public double Load => Elapsed.TotalSeconds / share;

    public void Add(RunSeries series) => _open.Add(series);

    /// <summary>Returns null if no series has runs left.</summary>
    public RunSeries? Next()
    {
        _open.RemoveAll(static series => !series.HasMore && !series.IsWaiting);
        return _open.Where(static series => series.HasMore).MaxBy(static series => series.Priority);
    }
}
