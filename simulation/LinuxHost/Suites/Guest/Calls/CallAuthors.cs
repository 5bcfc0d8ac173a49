using System.Reflection;
using SimGraph.Rules.Calls;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>Reads the <see cref="CallAuthor"/> from a stack.</summary>
internal static class CallAuthors
{
    // What each logging library calls in order to write an entry.
    private static readonly (string Type, string Method)[] LoggingContracts =
    [
        ("Microsoft.Extensions.Logging.ILogger", "Log"), ("Microsoft.Extensions.Logging.ILoggerProvider", "CreateLogger"),
        ("Serilog.Core.ILogEventSink", "Emit"), ("Serilog.Core.IBatchedLogEventSink", "EmitBatchAsync"),
        ("NLog.Targets.Target", "Write"), ("log4net.Appender.IAppender", "DoAppend"),
    ];

    /// <param name="stack">The methods that make or await a call.</param>
    /// <param name="isOwn">Whether a type is the user's.</param>
    /// <param name="isBackground">Whether no request waits for the call. A sink may then write a batch from any of its methods.</param>
    public static CallAuthor Of(IEnumerable<MethodBase> stack, Func<Type?, bool> isOwn, bool isBackground)
    {
        MethodBase[] methods = [.. stack];
        Type?[] own = [.. methods.Select(static method => method.DeclaringType).Where(isOwn)];
        if (Array.Exists(methods, WritesEntry) || (isBackground && Array.Exists(own, IsLogger)))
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

    private static bool WritesEntry(MethodBase method) =>
        Array.Exists(LoggingContracts, contract => method.Name == contract.Method && Implements(method.DeclaringType, contract.Type));

    private static bool IsLogger(Type? type) =>
        type is not null && (Array.Exists(LoggingContracts, contract => Implements(type, contract.Type)) || IsLogger(type.DeclaringType));

    private static bool Implements(Type? type, string contract) =>
        type is not null && (type.GetInterfaces().Append(type).Any(one => one.FullName == contract) || Implements(type.BaseType, contract));
}
