// A resolver that has its own servers gets no answer here. On Linux it asks them through simulated sockets. Other systems need a native
// call for that, which is refused.

using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>
/// Answers <c>DnsResolver</c> and <c>Dns.Resolve*</c> from the name service of the world, which has only addresses and their names.
/// </summary>
internal static class RecordDetours
{
    private const string Resolver = "System.Net.DnsResolver, System.Net.NameResolution";
    private const string ReverseZone = ".in-addr.arpa";

    // The core of this lookup is an async method of the runtime, which cannot have a detour.
    [Detour(Resolver, "ResolveAddresses")]
    private static bool Addresses(DnsResolver resolver, string? name, AddressFamily family, out DnsResult<AddressRecord> result)
    {
        bool isAnswered = Addresses(resolver, name, family, CancellationToken.None, out Task<DnsResult<AddressRecord>>? lookup);
        result = isAnswered ? Await(lookup!) : default;
        return isAnswered;
    }

    [Detour(Resolver, "ResolveAddressesAsync")]
    private static bool Addresses(
        DnsResolver resolver, string? name, AddressFamily family, CancellationToken token, out Task<DnsResult<AddressRecord>>? result)
    {
        // .NET throws for a wrong argument before it sends anything.
        result = null;
        return !string.IsNullOrEmpty(name) && !IsDisposed(resolver)
            && family is AddressFamily.Unspecified or AddressFamily.InterNetwork or AddressFamily.InterNetworkV6
            && Answer(resolver, isAsync: true, name, token, out result, entry => entry.AddressList
                .Where(one => family == AddressFamily.Unspecified || one.AddressFamily == family)
                .Select(static one => Create<AddressRecord>(one, TimeSpan.Zero)));
    }

    [Detour(Resolver, "ResolvePtrCore")]
    private static bool Names(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<PtrRecord>>? result)
    {
        string? address = name.TrimEnd('.') is var full && full.EndsWith(ReverseZone, StringComparison.OrdinalIgnoreCase)
            ? string.Join('.', Enumerable.Reverse(full[..^ReverseZone.Length].Split('.'))) : null;
        bool isAddress = IPAddress.TryParse(address, out _);
        return Answer(resolver, isAsync, isAddress ? address! : name, token, out result, entry =>
            isAddress ? [Create<PtrRecord>(entry.HostName, TimeSpan.Zero)] : [], isAddress);
    }

    [Detour(Resolver, "ResolveSrvCore")]
    private static bool Services(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<SrvRecord>>? result) =>
        Answer(resolver, isAsync, name, token, out result, static _ => []);

    [Detour(Resolver, "ResolveMxCore")]
    private static bool MailServers(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<MxRecord>>? result) =>
        Answer(resolver, isAsync, name, token, out result, static _ => []);

    [Detour(Resolver, "ResolveTxtCore")]
    private static bool Texts(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<TxtRecord>>? result) =>
        Answer(resolver, isAsync, name, token, out result, static _ => []);

    [Detour(Resolver, "ResolveNsCore")]
    private static bool NameServers(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<NsRecord>>? result) =>
        Answer(resolver, isAsync, name, token, out result, static _ => []);

    [Detour(Resolver, "ResolveCNameCore")]
    private static bool Aliases(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<CNameRecord>>? result) =>
        Answer(resolver, isAsync, name, token, out result, static _ => []);

    private static bool Answer<T>(
        DnsResolver resolver, bool isAsync, string name, CancellationToken token, out Task<DnsResult<T>>? result,
        Func<IPHostEntry, IEnumerable<T>> recordsOf, bool isAddress = false)
    {
        // To a name server, an address is no name.
        name = name is [_, .., '.'] ? name[..^1] : name;
        result = ServersOf(resolver) is not [] ? null
            : !isAddress && IPAddress.TryParse(name, out _) ? Task.FromResult(ResultOf<T>(DnsResponseCode.NxDomain, []))
            : LookUpAsync(name, recordsOf, token);
        if (result is not null && !isAsync)
        {
            Await(result);
        }

        return result is not null;
    }

    private static T Await<T>(Task<T> lookup) => InterceptedRun.Current.Waits.Await("the name service", new ValueTask<T>(lookup));

    private static async Task<DnsResult<T>> LookUpAsync<T>(
        string name, Func<IPHostEntry, IEnumerable<T>> recordsOf, CancellationToken token)
    {
        try
        {
            IPHostEntry entry = await NameDetours.StartAsync(name, AddressFamily.Unspecified, token).ConfigureAwait(false);
            return ResultOf<T>(DnsResponseCode.NoError, [.. recordsOf(entry)]);
        }
        catch (SocketException failure)
        {
            bool isUnknown = failure.SocketErrorCode == SocketError.HostNotFound;
            return ResultOf<T>(isUnknown ? DnsResponseCode.NxDomain : DnsResponseCode.ServerFailure, []);
        }
    }

    private static DnsResult<T> ResultOf<T>(DnsResponseCode code, T[] records) => Create<DnsResult<T>>(code, records, TimeSpan.Zero);

    private static T Create<T>(params object[] arguments) =>
        (T)Activator.CreateInstance(typeof(T), RuntimeMembers.Any & ~BindingFlags.Static, binder: null, arguments, culture: null)!;

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_servers")]
    private static extern ref IPEndPoint[] ServersOf(DnsResolver resolver);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_disposed")]
    private static extern ref bool IsDisposed(DnsResolver resolver);
}
