using SimGraph.Rules.HttpFiles;

namespace SimGraph.Rules.Generation;

/// <summary>An application that can return to the rows and sessions of its start, and to a stack of later states.</summary>
internal interface ISearchedApplication : IWebApplication
{
    /// <summary>Puts the current state on the stack. Returns false if a part of it could not be restored.</summary>
    bool TryKeep();

    /// <summary>Leaves this many states on the stack, and returns to the topmost; to the start if there is none.</summary>
    void Reset(int kept);
}
