// The package SimGraph.Interception puts a patched copy of .NET's core into the output of a test project, and lists it in deps.json. Its
// patched methods first call the delegate in one thread-static field, which is set only while a run has the thread.

using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using Hook = System.Func<int, object?, object?, object?, object?>;

#pragma warning disable RS0030 // This class examines the real process.

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The patched core library on which this process may run.</summary>
internal static class PatchedRuntime
{
    public const string Package = "SimGraph.Interception";

    private static readonly FieldInfo? HookField =
        RuntimeMembers.FindField(RuntimeMembers.FindType(PatchedFiles.HookType), PatchedFiles.HookField);

    /// <summary>Whether this process runs on a patched copy, even one that serves only Coyote tests.</summary>
    public static bool IsCopy => RuntimeMembers.FindType(PatchedFiles.HookType) is not null;

    /// <summary>Whether the copy asks simulated runs.</summary>
    public static bool IsLoaded => HookField is not null;

    /// <summary>The output folder of the project that has the copy, with a separator at its end.</summary>
    public static string OutputFolder { get; } = IsLoaded ? Path.GetFullPath(Path.Join(typeof(object).Assembly.Location, "../../../")) : "";

    /// <summary>Why no run may use the patched copy; null if it fits the installed .NET.</summary>
    public static string? Problem { get; } = IsLoaded ? Prepare() : null;

    /// <summary>Sets the hook of this thread until the result is disposed; null lets .NET behave as usual.</summary>
    public static Scope Use(Hook? hook)
    {
        var scope = new Scope(HookField?.GetValue(null));
        HookField?.SetValue(null, hook);
        return scope;
    }

    private static string? Prepare()
    {
        // Its first call measures the speed of the clock, which would take virtual time in one run of the process only.
        _ = Thread.GetCurrentProcessorId();

        // A patch keeps the version ID of the module.
        Module core = typeof(object).Module;
        using var installed = new PEReader(File.OpenRead(Path.Join(DotNetCode.Folder, Path.GetFileName(core.Assembly.Location))));
        MetadataReader metadata = installed.GetMetadataReader();
        return metadata.GetGuid(metadata.GetModuleDefinition().Mvid) == core.ModuleVersionId ? null
            : $"{Package} has patched a copy of .NET {Environment.Version}, but the installed .NET in {DotNetCode.Folder} is another "
                + "build. Run `dotnet build` again";
    }

    internal readonly struct Scope(object? outer) : IDisposable
    {
        public void Dispose() => HookField?.SetValue(null, outer);
    }
}
