using System.Text;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Gives each process its own providers of encodings, beside those that were registered outside all runs.</summary>
internal static class EncodingDetours
{
    private const string ProviderType = "System.Text.EncodingProvider", Find = "GetEncodingFromProvider";

    private static Providers Own => InterceptedRun.Current.Process.Part<Providers>();

    [Detour(ProviderType, "AddProvider")]
    private static bool Add(EncodingProvider? provider)
    {
        bool isOwn = provider is not null && !StaticFields.IsInSharedInitializer;
        Own.AddRange(isOwn ? [provider!] : []);
        return isOwn;
    }

    [Detour(ProviderType, Find, IsExact = true)]
    private static bool FindByNumber(int page, out Encoding? result) => Ask(one => one.GetEncoding(page), out result);

    [Detour(ProviderType, Find, IsExact = true)]
    private static bool FindByName(string name, out Encoding? result) => Ask(one => one.GetEncoding(name), out result);

    [Detour(ProviderType, Find)]
    private static bool FindWithFallbacksByNumber(int page, EncoderFallback encoder, DecoderFallback decoder, out Encoding? result) =>
        Ask(one => one.GetEncoding(page, encoder, decoder), out result);

    [Detour(ProviderType, Find)]
    private static bool FindWithFallbacksByName(string name, EncoderFallback encoder, DecoderFallback decoder, out Encoding? result) =>
        Ask(one => one.GetEncoding(name, encoder, decoder), out result);

    [Replaces("System.Text.Encoding", "GetEncodings")]
    private static EncodingInfo[] GetAll() =>
    [
        .. Own.SelectMany(static one => one.GetEncodings()).Concat(InterceptedRun.Really(Encoding.GetEncodings))
            .DistinctBy(static one => one.CodePage),
    ];

    private static bool Ask(Func<EncodingProvider, Encoding?> question, out Encoding? result) =>
        (result = Own.Select(question).FirstOrDefault(static found => found is not null)) is not null;

    private sealed class Providers : List<EncodingProvider>;
}
