namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>What a stop does with one of its arguments.</summary>
[Flags]
internal enum ArgumentUse
{
    /// <summary>It only stores, logs or sends it, as it does with a reason.</summary>
    None = 0,

    /// <summary>It chooses a path by it, as in <c>if (wait)</c> or <c>if (options.Mode == Mode.Drain)</c>.</summary>
    Branches = 1,

    /// <summary>It looks something up with it, as in <c>_jobs.Remove(id)</c> or <c>job.Name == name</c>, or stops the argument.</summary>
    Selects = 2,
}
