// Coyote offers its rewriter only as a command, in a package that would make each test project depend on ASP.NET Core. The engine behind
// that command is in the package that tests need anyway, but it is internal.

using System.Reflection;
using Microsoft.Coyote;
using Microsoft.Coyote.Logging;
using Microsoft.Coyote.Rewriting;

namespace SimGraph.CoyoteRewriter;

/// <summary>Runs Coyote's own rewriter.</summary>
internal static class CoyoteEngine
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    /// <summary>Replaces assemblies in a folder, and copies Coyote's own there.</summary>
    /// <param name="folder">Has the assemblies, and those that they refer to.</param>
    /// <param name="files">Their names.</param>
    /// <param name="withFields">Whether Coyote adds scheduling points at fields.</param>
    /// <returns>Its warnings.</returns>
    /// <exception cref="TargetInvocationException">It has failed.</exception>
    internal static string Rewrite(string folder, string[] files, bool withFields)
    {
        Type type = typeof(RewritingEngine).Assembly.GetType("Microsoft.Coyote.Rewriting.RewritingOptions", throwOnError: true)!;
        object options = type.GetMethod("Create", Members)!.Invoke(null, null)!;
        void Set(string name, object value) => type.GetProperty(name, Members)!.SetValue(options, value);
        Set("AssembliesDirectory", folder);
        Set("OutputDirectory", folder);
        Set("AssemblyPaths", files.Select(file => Path.Join(folder, file)).ToHashSet());
        Set("DependencySearchPaths", (string[])[folder]);
        Set("IsRewritingMemoryLocations", withFields);

        using var warnings = new StringWriter();
        using var logger = new TextWriterLogger(warnings, VerbosityLevel.Warning);
        Configuration configuration = Configuration.Create().WithVerbosityEnabled(VerbosityLevel.Warning).WithTelemetryEnabled(false);
        object log = Create("Logging.LogWriter", configuration, false);
        log.GetType().GetMethod("SetLogger", Members)!.Invoke(log, [logger]);
        typeof(RewritingEngine).GetMethod("Run", BindingFlags.NonPublic | BindingFlags.Static)!
            .Invoke(null, [options, configuration, log, Create("Profiler")]);
        return warnings.ToString();
    }

    private static object Create(string type, params object[] arguments) => Activator.CreateInstance(
        typeof(Configuration).Assembly.GetType($"Microsoft.Coyote.{type}", throwOnError: true)!, Members & ~BindingFlags.Static,
        binder: null, arguments, culture: null)!;
}
