namespace SimGraph.Hosting.Requests.Trials;

/// <summary>How one more request follows a trial, in order to show that the application still does its work.</summary>
internal enum FurtherRequest
{
    None,

    /// <summary>It finds the rows as the trial has left them. So a job that a worker repeats forever still blocks its queue.</summary>
    InSequence,

    /// <summary>The rows are restored first, because a second copy would be refused, or would have nothing to do.</summary>
    AfterRestore,
}
