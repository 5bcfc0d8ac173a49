namespace SimGraph.Properties.Primitives;

/// <summary>How a call ends.</summary>
internal enum CallEnd
{
    /// <summary>The call succeeded.</summary>
    Done,

    /// <summary>The call returned false.</summary>
    Refused,

    /// <summary>The call's token was cancelled first.</summary>
    Cancelled,
}
