namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>What the code of an intercepted process has asked .NET to do at its end. Each call runs that code, and may block.</summary>
internal interface IProcessHandlers
{
    int ExitCode { get; }

    /// <summary>Whether the process continues after an exception that nothing has caught, outside its main task.</summary>
    bool Handles(Exception exception);

    /// <summary>Tells the process of the exception that ends it.</summary>
    void RaiseUnhandled(Exception exception);

    /// <summary>Tells the process of its regular end. Returns its failure, if a handler throws or the exit code is not 0.</summary>
    Exception? RaiseExit();
}
