namespace SimGraph.Posix.Faults;

/// <summary>
/// Faults outside the disk and network models. DNS faults do not affect a machine's own name, which is in its hosts file.
/// </summary>
internal enum SystemCallFault
{
    None,
    DnsFailure,
    DnsStall,

    /// <summary>Each name resolves to a silent address, followed by the right one.</summary>
    DeadAddress,

    /// <summary><c>stat</c> fails with EIO for the files that were on the simulated disk when the fault began.</summary>
    StatError,

    /// <summary>Writes to standard output and standard error block.</summary>
    OutputStall,
}
