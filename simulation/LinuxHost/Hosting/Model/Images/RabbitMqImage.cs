// Erlang makes each file call on another thread, which costs a dozen trapped calls. And while RabbitMQ reads its configuration, it replaces
// the cached folders of its code path by uncached ones, so a boot tries to open 25,000 files that do not exist.
//
// An image named rabbitmq receives a value of ERL_AFLAGS, which the user's own value replaces.

using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Model.Images;

/// <summary>Makes the boot of RabbitMQ cheaper, with options of Erlang that leave the broker's configuration as it is.</summary>
internal static class RabbitMqImage
{
    private const string RuntimePrefix = "erts-";

    // This runtime belongs to OTP 26, the first release with both options.
    private const int RuntimeMin = 14;

    // An idle scheduler then waits for a futex, and not for a timer and a pipe.
    private const string PollOnOwnThread = "+IOs false";

    private const string CacheCodePath = "-eval 'spawn(fun() -> "
        + "IsConfigured = fun(_) -> timer:sleep(10), erlang:module_loaded(cuttlefish_schema) end, "
        + "catch lists:any(IsConfigured, lists:seq(1, 500)) andalso code:add_pathsa(lists:reverse(code:get_path()), cache) end)'";

    private static readonly string[] ErlangFolders = ["opt/erlang/lib/erlang", "usr/local/lib/erlang", "usr/lib/erlang"];

    public static bool Is(ImageRoot? image) => image?.Name.Split('/')[^1].Split(':', '@')[0] == "rabbitmq";

    public static string DescribeFaults(string service, bool isUnreliable) => isUnreliable
        ? $"each restart of '{service}' costs several CPU seconds; outside 'unreliable', it has only network faults"
        : $"'{service}' has only network faults unless it is listed in 'unreliable'; each restart then costs several CPU seconds";

    /// <summary>Returns variables that those of the image and the service override; none for another image.</summary>
    public static string[] DefaultsOf(ImageRoot? image, ImageIndex? files) =>
        Is(image) && ErlangFolders.SelectMany(folder => files?.Find(folder)?.Children?.Keys ?? []).Any(IsRecentRuntime)
            ? [$"ERL_AFLAGS={PollOnOwnThread} {CacheCodePath}"] : [];

    private static bool IsRecentRuntime(string folder) => folder.StartsWith(RuntimePrefix, StringComparison.Ordinal)
        && Version.TryParse(folder.AsSpan(RuntimePrefix.Length), out Version? version) && version.Major >= RuntimeMin;
}
