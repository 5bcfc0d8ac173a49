namespace SimGraph.Hosting.Running;

/// <summary>A change of the calendar that happens during a run.</summary>
internal enum DateBoundary
{
    None,
    Midnight,
    EndOfMonth,
    EndOfYear,

    /// <summary>The machines are in the time zone of Berlin, whose clocks skip an hour.</summary>
    SummerTimeBegins,

    /// <summary>The machines are in the time zone of Berlin, whose clocks repeat an hour.</summary>
    SummerTimeEnds,
}
