using SimGraph.Checks;

int charges = args[0] == "twice" ? 2 : 1;
Check.Reachable("started");
Check.Sometimes(charges == 1, "charged");
Check.Sometimes(charges == 0, "not-charged");
Check.Reachable(args.Length > 0 ? "with-arguments" : "without-arguments");
try
{
    Check.Always(charges <= 1, "charged-once", $"order {7:000} has {charges} charges");
}
finally
{
    Console.WriteLine("after the check");
}

// Prints each argument, with ' for ". "error" writes an event to standard error, and "cut" leaves a line unfinished.
foreach (string argument in args[1..])
{
    await (argument switch
    {
        "error" => Console.Error.WriteLineAsync("""{"process":9,"type":"ok","f":"read"}"""),
        "cut" => Console.Out.WriteAsync("""{"process":9,"type":"inv"""),
        "refund" => RefundAsync(),
        _ => Console.Out.WriteLineAsync(argument.Replace('\'', '"')),
    });
}

static async Task RefundAsync()
{
    await Task.Yield();
    Check.Reachable("refunded");
}
