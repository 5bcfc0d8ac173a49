namespace SimGraph.Rules.Outcomes;

/// <summary>Why a second request is tried with the target.</summary>
internal enum PartnerRole
{
    /// <summary>It writes a table that the target uses.</summary>
    Writer,

    /// <summary>It has the same route, and other credentials.</summary>
    OtherUser,

    /// <summary>
    /// It is the target with new values for its <see cref="RequestMessage.Keys"/>, such as another address for a sign-up.
    /// </summary>
    FreshCopy,

    /// <summary>It follows the target in their test, and shares a key with it. The two swap places.</summary>
    Successor,
}
