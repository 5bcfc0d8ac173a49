namespace SimGraph.Hosting;

/// <summary>What happens when the program of a service ends by itself.</summary>
public enum RestartPolicy
{
    /// <summary>It is not started again.</summary>
    Never,

    /// <summary>It starts again unless its exit code is 0.</summary>
    OnFailure,

    /// <summary>It starts again.</summary>
    Always,
}
