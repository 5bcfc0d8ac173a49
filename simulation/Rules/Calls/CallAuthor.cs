namespace SimGraph.Rules.Calls;

/// <summary>What the stack of a call says about its purpose.</summary>
internal enum CallAuthor
{
    /// <summary>The user's code makes or awaits it.</summary>
    Application,

    /// <summary>A unit of work saves the user's entities. A message bus may do that after the user's handler has returned.</summary>
    UnitOfWork,

    /// <summary>A package makes it without any code of the user, as with the polls of a job scheduler.</summary>
    Package,

    /// <summary>A logger or a log sink makes it.</summary>
    Logger,
}
