using SimGraph.Hosting.Guest.Running;
using SimGraph.Hosting.Suites.Guest.Running;
using SimGraph.Hosting.Suites.Model;

// A run that only creates the data folder of a server has a plain plan.
GuestLoop.Serve(static (request, parent) =>
    request.Plan is TestPlan plan ? new TestRunExtension(plan, request.SimulatorFolder, parent) : null);
