using System.Reflection;
using System.Runtime.Loader;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The meter <c>System.Runtime</c> reports real memory and CPU time, so a run that sends its values cannot be repeated.</summary>
internal static class RuntimeMeter
{
    public static void Disable(AssemblyLoadContext assemblies)
    {
        const BindingFlags Static = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;
        Type metrics = assemblies.LoadFromAssemblyName(new AssemblyName("System.Diagnostics.DiagnosticSource"))
            .GetType("System.Diagnostics.Metrics.RuntimeMetrics", throwOnError: true)!;
        metrics.GetMethod("EnsureInitialized", Static)?.Invoke(null, null);
        IDisposable meter = metrics.GetField("s_meter", Static)?.GetValue(null) as IDisposable
            ?? throw new MissingFieldException(metrics.FullName, "s_meter");
        meter.Dispose();
    }
}
