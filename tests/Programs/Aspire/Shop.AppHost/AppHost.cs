var builder = DistributedApplication.CreateBuilder(args);
var postgres = builder.AddPostgres("postgres").WithDataVolume().WithPgAdmin().WithInitFiles("roles.sql");
var orders = postgres.AddDatabase("orders", "shop-orders");
var cache = builder.AddRedis("cache");
var migration = builder.AddProject<Projects.Shop>("migration", launchProfileName: null).WithArgs("migrate")
    .WithReference(orders).WaitFor(orders);
var api = builder.AddProject<Projects.Shop>("api").WithReplicas(2).WithHttpHealthCheck("/health")
    .WithEnvironment("Currency", builder.AddParameter("currency", "$USD"))
    .WithReference(orders).WithReference(cache).WaitFor(cache).WaitForCompletion(migration);
builder.AddProject<Projects.Shop>("customer", launchProfileName: null).WithArgs("buy").WithReference(api).WaitFor(api);

switch (builder.Configuration["Mistake"])
{
    case "throw":
        throw new InvalidOperationException("the licence is missing");
    case "hang":
        Thread.Sleep(Timeout.Infinite);
        break;
    case "unsupported":
        builder.AddExecutable("frontend", "npm", ".", "start").WithReference(api);
        api.WithEnvironment("Key", builder.AddParameter("key", secret: true));
        break;
}

builder.Build().Run();
