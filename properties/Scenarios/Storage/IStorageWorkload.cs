// A workload defines the operations on a component under crash test, the expected content afterwards, and how to check it. One object
// serves every explorer: it runs once, and its checks run many times, each on a fork of the disk in its own world.

using SimGraph.Runtime;

namespace SimGraph.Properties.Storage;

/// <summary>Operations on one component, with a model of the resulting content.</summary>
internal interface IStorageWorkload
{
    /// <summary>
    /// The content that must and may be found if the power fails now. It is immutable, and the same object as long as nothing changes. It
    /// is captured at every disk operation, so that must take O(1) (persistent collections, or a prefix of the plan). Data counts as
    /// possible before its first write can begin, and as certain once the acknowledging call has returned.
    /// </summary>
    object CaptureExpectation();

    /// <summary>The plan's operations in one line.</summary>
    string Operations { get; }

    /// <summary>Describes the plan's options and operations for a violation report.</summary>
    string Describe();

    /// <summary>
    /// Declares that the disk holds the data of another workload of the same subject (with different options), which ended or was
    /// interrupted with this expectation. Call it at most once, before <see cref="RunAsync"/>; otherwise the disk is empty.
    /// </summary>
    void Adopt(object expectation);

    /// <summary>
    /// Opens the component, compares its content with the adopted expectation (the content is certain from then on), performs the
    /// operations, and stops the component. It ends early when <paramref name="stop"/> is cancelled. An exception that a disk failure
    /// explains ends it quietly: the component is stopped, and the expectation records what is uncertain. Other exceptions propagate.
    /// Called once; the process may die at any point.
    /// </summary>
    /// <exception cref="StorageViolationException">The component violated a guarantee while it ran.</exception>
    Task RunAsync(IPlatform platform, CancellationToken stop);

    /// <summary>
    /// Runs after a crash, power loss or stop, on a disk without faults. Opens the component, compares it with the expectation, performs a
    /// few more operations, then stops, reopens and compares again. It must not change the workload's own state, because thousands of
    /// checks with different expectations follow one run.
    /// </summary>
    /// <exception cref="StorageViolationException">Acknowledged data is missing, or impossible data is present.</exception>
    Task CheckAsync(IPlatform platform, object expectation, CancellationToken stop);
}
