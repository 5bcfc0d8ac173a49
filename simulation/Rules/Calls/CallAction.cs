namespace SimGraph.Rules.Calls;

/// <summary>What a connection can do to a <see cref="CallPart"/>.</summary>
internal enum CallAction
{
    /// <summary>The connection is reset instead of delivering the message.</summary>
    Lose,

    /// <summary>Its receiver does not act on it, and keeps the connection.</summary>
    Refuse,

    /// <summary>It arrives when the fault ends.</summary>
    Hold,
}
