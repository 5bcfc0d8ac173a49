using SimGraph.Hosting.Guest.Running;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Model.Channel;

if (args is [ChannelMarks.RewriterArgument])
{
    RewriteJob.Serve();
}
else
{
    GuestLoop.Serve();
}
