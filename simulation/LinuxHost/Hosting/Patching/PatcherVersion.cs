using System.Reflection;

namespace SimGraph.Hosting.Patching;

/// <summary>A hash of the patcher's source files, computed by the build. It is part of the key of everything that they cache.</summary>
internal static class PatcherVersion
{
    public static string Value { get; } = typeof(PatcherVersion).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(static attribute => attribute.Key == nameof(PatcherVersion)).Value!;
}
