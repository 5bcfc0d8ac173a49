namespace SimGraph.Posix.Files;

/// <summary>
/// A file call whose arguments have been checked. Many calls end there, without a step of the scheduler. The others have work that waits
/// for the disk, which <see cref="FileOverlay.RunAsync"/> executes on a task of the machine.
/// </summary>
/// <param name="Result">If there is no work: 0, a count, or a negated errno.</param>
/// <param name="Work">Returns the result, or throws the error of the disk.</param>
internal readonly record struct FileOperation(long Result, Func<ValueTask<long>>? Work)
{
    /// <summary>Ends a call with an errno, or with success for 0.</summary>
    public static FileOperation Ends(int error) => new(-error, Work: null);

    public static FileOperation Waits(Func<ValueTask<long>> work) => new(0, work);
}
