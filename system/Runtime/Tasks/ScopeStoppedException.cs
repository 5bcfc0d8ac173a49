namespace SimGraph.Runtime.Tasks;

/// <summary>
/// Work was submitted to a scope that is stopping or has stopped. This is an <see cref="OperationCanceledException"/> because the caller's
/// own work should end too.
/// </summary>
public sealed class ScopeStoppedException(string scope, string task)
    : OperationCanceledException($"scope '{scope}' is stopped: '{task}' was not started");
