namespace SimGraph.Rules.Rows;

/// <summary>How long a key of Redis still lives. The exact time would differ in each execution.</summary>
internal enum KeyLife
{
    /// <summary>It may expire within a trial, as a lock does.</summary>
    Brief,

    /// <summary>Minutes or hours, like a session.</summary>
    Hours,

    Days,
    Permanent,
}
