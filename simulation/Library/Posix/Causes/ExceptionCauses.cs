// An exception has the cause of the work that created it, or of the exception that it wraps or replaces. A client library also passes a
// cause to its other callers: an open circuit breaker refuses a call without using the network, and its exception is tolerated because a
// fault has failed the earlier calls. A timeout that is not tied to one call depends on all that its process waits for.
//
// The inside of another server is opaque. So any error that its client reports has a cause while that server has lost a peer, and for ten
// seconds after its restart or an error of its disk. A mark ends two minutes after its last effect, and after passing through eight
// programs.

using System.Diagnostics;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Exceptions;

namespace SimGraph.Posix.Causes;

/// <summary>Decides which fault explains an exception. It is used between steps, where the program does not notice.</summary>
/// <param name="origins">The live list of the process's exceptions, oldest first.</param>
/// <param name="isOwn">Whether a type belongs to the user's own code.</param>
internal sealed class ExceptionCauses(IReadOnlyList<ExceptionOrigin> origins, Func<Type, bool> isOwn)
{
    // The number of times that an exception may be replaced by another without being kept as its inner exception.
    private const int ReplacementsMax = 3;

    public IReadOnlyList<ExceptionOrigin> Origins => origins;

    /// <summary>Returns null if no fault explains the exception.</summary>
    public FaultMark? Of(Exception exception) => Of(exception, ReplacementsMax);

    /// <summary>Returns the cause of the last error before an exit without an exception.</summary>
    /// <param name="since">The earliest time that counts.</param>
    /// <param name="otherwise">The result if no exception decides.</param>
    public FaultMark? OfLatest(TimeSpan since, FaultMark? otherwise)
    {
        foreach (ExceptionOrigin origin in origins.Reverse().TakeWhile(origin => origin.At >= since))
        {
            // Libraries throw and catch exceptions of their own, and a shutdown cancels work.
            FaultMark? cause = origin.Exception is OperationCanceledException && !origin.Trail.HasFailed ? null : Of(origin.Exception);
            if (cause is not null || (IsMistake(origin.Exception) && TypesIn(origin.Exception).Any(isOwn)))
            {
                return cause;
            }
        }

        return otherwise;
    }

    /// <summary>Whether no fault can explain the exception.</summary>
    public bool IsMistake(Exception exception) => Misuse.Flatten(exception).Any(one => one switch
    {
        // File.Exists hides a failed stat, so the file then seems to be missing.
        _ when FileErrors.IsOrdinary(one) => OriginOf(one)?.Trail.Fault?.Kind != "stat-error",
        _ when ProgrammingErrors.IsConflict(one) => OriginOf(one)?.Trail.Fault?.Kind != RunCauses.Refusal,
        _ => Misuse.Is(one) || ProgrammingErrors.IsRejectedStatement(one),
    });

    private static IEnumerable<Type> TypesIn(Exception exception) =>
        new StackTrace(exception).GetFrames().Select(static frame => frame.GetMethod()?.DeclaringType).OfType<Type>();

    private static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    private static string? LibraryOf(Type type) => type.Namespace?.Split('.') switch
    {
        null or ["System", ..] => null,
        ["Microsoft", var product, ..] => product,
        var parts => parts[0],
    };

    private ExceptionOrigin? OriginOf(Exception exception) => origins.LastOrDefault(origin => origin.Exception == exception);

    private FaultMark? Of(Exception exception, int replacements)
    {
        if (IsMistake(exception))
        {
            return null;
        }

        if (exception is AggregateException several)
        {
            List<FaultMark?> causes = [.. several.InnerExceptions.Select(inner => Of(inner, replacements))];
            return causes.Contains(null) ? null : causes.FirstOrDefault();
        }

        FaultMark? wrapped = exception.InnerException is { } wrappedException ? Of(wrappedException, replacements) : null;
        if (wrapped is not null || OriginOf(exception) is not { } origin)
        {
            return wrapped;
        }

        TimeSpan oldest = origin.At - FaultMark.Lifetime;
        return origin.Trail.Fault?.Since(oldest) ?? OfReport(origin) ?? OfClient(origin)
            ?? (replacements > 0 && origin.Trail.Handled is { } handled && OriginOf(handled)?.At >= oldest
                ? Of(handled, replacements - 1) : null);
    }

    // The work was not hit by the fault itself, but passes on the error of a server, a cancellation token or another thread.
    private FaultMark? OfReport(ExceptionOrigin origin)
    {
        Exception exception = origin.Exception;
        bool isOfLibrary = TypesIn(exception).FirstOrDefault() is not { } thrower || !isOwn(thrower);
        return origin.Trail switch
        {
            { HasFailed: true, HasSlept: false } => null,
            _ when FailedCalls.ReportsTimeout(exception) => origin.Delay,
            _ when FailedCalls.ReportsServerError(exception) => origin.Answer,
            _ when FailedCalls.ReportsTransport(exception) => isOfLibrary ? origin.Error : origin.Answer,
            { HasSlept: true } when isOfLibrary && LibraryOf(exception.GetType()) is not null => origin.Delay,
            _ => null,
        };
    }

    // A client or a circuit breaker knows of an outage from other work, and fails a call with an exception of its own.
    private FaultMark? OfClient(ExceptionOrigin origin)
    {
        Type type = origin.Exception.GetType();
        var witnesses = origin.Witnesses.Where(witness => origin.At - witness.Fault.At <= FaultMark.Lifetime);
        if (isOwn(type) || LibraryOf(type) is not { } library)
        {
            // Top-level statements put unrelated handlers into one class. A type of .NET says less about its reason than one of the user,
            // so the method that has seen the outage must be among those that it leaves, and its work must have had no answer.
            Type[] types = [.. TypesIn(origin.Exception)];
            return types.Select(Outermost).FirstOrDefault() is { FullName: not "Program" } thrower
                ? witnesses.LastOrDefault(witness => witness.IsLasting && Outermost(witness.Method) == thrower
                    && (isOwn(type) || (isOwn(thrower) && origin.Trail.Answer is null && types.Contains(witness.Method)))).Fault
                : null;
        }

        FaultMark?[] faults = [.. origin.Clients.Where(one => LibraryOf(one.Client) == library).Select(static one => one.Fault)];
        return faults is not [] ? Array.Find(faults, static fault => fault is not null)
            : witnesses.LastOrDefault(witness => LibraryOf(witness.Method) == library && !isOwn(witness.Method)
                && witness.Fault.Peer != origin.Trail.Answer?.Server).Fault;
    }
}
