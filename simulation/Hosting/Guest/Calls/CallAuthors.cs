using System.Reflection;
using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Reads the <see cref="CallAuthor"/> from a stack.</summary>
internal static class CallAuthors
{
    // What each logging library calls in order to write an entry.
    private static readonly string[] LoggingContracts =
    [
        "Microsoft.Extensions.Logging.ILogger", "Microsoft.Extensions.Logging.ILoggerProvider", "Serilog.Core.ILogEventSink",
        "Serilog.Core.IBatchedLogEventSink", "NLog.Targets.Target", "log4net.Appender.IAppender",
    ];

    /// <param name="stack">The methods that make or await a call.</param>
    /// <param name="isOwn">Whether a type is the user's.</param>
    public static CallAuthor Of(IEnumerable<MethodBase> stack, Func<Type?, bool> isOwn)
    {
        MethodBase[] methods = [.. stack];
        Type?[] own = [.. methods.Select(static method => method.DeclaringType).Where(isOwn)];
        if (Array.Exists(own, IsLogger))
        {
            return CallAuthor.Logger;
        }

        if (Array.Exists(methods, SavesEntities))
        {
            return CallAuthor.UnitOfWork;
        }

        return own is [] ? CallAuthor.Package : CallAuthor.Application;
    }

    // The code of an async method is in a nested type, which has its name.
    private static bool SavesEntities(MethodBase method) => method.Name.StartsWith("SaveChanges", StringComparison.Ordinal)
        || method.DeclaringType?.Name.StartsWith("<SaveChanges", StringComparison.Ordinal) == true;

    private static bool IsLogger(Type? type) => type is not null
        && (type.GetInterfaces().Append(type).Any(static one => LoggingContracts.Contains(one.FullName))
            || IsLogger(type.BaseType) || IsLogger(type.DeclaringType));
}
