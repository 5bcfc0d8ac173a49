using System.Globalization;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Gives each process the culture of its machine, unless its code sets another.</summary>
internal static class CultureDetours
{
    private const string CultureType = "System.Globalization.CultureInfo";

    private static Defaults OfProcess => InterceptedRun.Current.Process.Part<Defaults>();

    private static CultureInfo OfMachine => InterceptedRun.Current.Process.Culture;

    /// <summary>Some test frameworks set the culture of the real computer for each test. Call it in the context of the run.</summary>
    public static void ForgetCultureOfTest()
    {
        Flowing(null)?.Value = null;
        FlowingForTexts(null)?.Value = null;
    }

    [Replaces(CultureType, "get_CurrentCulture")]
    private static CultureInfo GetCurrent() => Flowing(null)?.Value ?? OfProcess.Culture ?? OfMachine;

    [Replaces(CultureType, "get_CurrentUICulture")]
    private static CultureInfo GetCurrentForTexts() => FlowingForTexts(null)?.Value ?? OfProcess.ForTexts ?? OfMachine;

    [Replaces(CultureType, "get_DefaultThreadCurrentCulture")]
    private static CultureInfo? GetDefault() => OfProcess.Culture;

    [Replaces(CultureType, "set_DefaultThreadCurrentCulture")]
    private static void SetDefault(CultureInfo? culture) => OfProcess.Culture = culture;

    [Replaces(CultureType, "get_DefaultThreadCurrentUICulture")]
    private static CultureInfo? GetDefaultForTexts() => OfProcess.ForTexts;

    [Replaces(CultureType, "set_DefaultThreadCurrentUICulture")]
    private static void SetDefaultForTexts(CultureInfo? culture) => OfProcess.ForTexts = culture;

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "s_asyncLocalCurrentCulture")]
    private static extern ref AsyncLocal<CultureInfo?>? Flowing(CultureInfo? type);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "s_asyncLocalCurrentUICulture")]
    private static extern ref AsyncLocal<CultureInfo?>? FlowingForTexts(CultureInfo? type);

    private sealed class Defaults
    {
        public CultureInfo? Culture { get; set; }

        public CultureInfo? ForTexts { get; set; }
    }
}
