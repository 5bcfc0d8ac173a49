namespace SimGraph.Soak.TestSuites;

/// <summary>How a report of tests shows its lists of routes and tests.</summary>
internal enum ReportDetail
{
    /// <summary>It counts the routes, in order to fit a screen.</summary>
    Brief,

    Whole,

    /// <summary>It leaves the lists to the table and the expanding lines of the page.</summary>
    Page,
}
