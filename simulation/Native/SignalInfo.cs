namespace SimGraph.Hosting.Native;

/// <summary>A pending signal.</summary>
/// <param name="Signal">Its number.</param>
/// <param name="Code">Its <c>si_code</c>.</param>
/// <param name="Sender">The id of the sending process, or 0.</param>
/// <param name="Status">The <c>si_status</c> of a SIGCHLD, or the <c>si_value</c> of a timer.</param>
internal readonly record struct SignalInfo(int Signal, int Code = 0, int Sender = 0, long Status = 0);
