namespace SimGraph.Hosting.Running;

/// <summary>A change of the calendar that happens during a run.</summary>
public enum DateBoundary
{
    /// <summary>The run starts on the usual date.</summary>
    None,

    /// <summary>A day ends.</summary>
    Midnight,

    /// <summary>A month ends.</summary>
    EndOfMonth,

    /// <summary>A year ends.</summary>
    EndOfYear,

    /// <summary>The machines are in the time zone of Berlin, whose clocks skip an hour.</summary>
    SummerTimeBegins,

    /// <summary>The machines are in the time zone of Berlin, whose clocks repeat an hour.</summary>
    SummerTimeEnds,
}
