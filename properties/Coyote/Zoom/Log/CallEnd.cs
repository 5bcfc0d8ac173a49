namespace SimGraph.Coyote.Tests.Zoom.Log;

/// <summary>How a call to a log ended.</summary>
internal enum CallEnd
{
    /// <summary>The call was acknowledged.</summary>
    Done,

    /// <summary>The batch does not fit the log's current contents.</summary>
    Refused,

    /// <summary>The log is stopped.</summary>
    Closed,

    Cancelled,

    /// <summary>The log failed.</summary>
    Failed,
}
