using System.Runtime.InteropServices;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Decides whether a platform can host programs. Every command and API that hosts asks before it does any work.</summary>
internal sealed record HostingPlatform(bool IsLinux, Architecture Processor)
{
    public const string Refusal =
        "Hosting needs Linux on x64 or arm64, so run this in WSL 2 or in the development container (docs/reference/limits.md).";

    public static HostingPlatform Current { get; } = new(OperatingSystem.IsLinux(), RuntimeInformation.ProcessArchitecture);

    /// <summary>Whether .NET programs can be hosted. Native programs also need x64.</summary>
    public bool CanHost => IsLinux && Processor is (Architecture.X64 or Architecture.Arm64);

    /// <exception cref="PrivateRuntimeException">This platform cannot host.</exception>
    public void Require()
    {
        if (!CanHost)
        {
            throw new PrivateRuntimeException(Refusal);
        }
    }
}
